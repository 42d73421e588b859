package dev.hearsay.cache.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An empty H2 in memory, whose commits can fail after they have taken effect. */
final class Database extends DriverManagerDataSource {
    boolean commitsTimeOut;

    Database() {
        super("jdbc:h2:mem:");
    }

    @Override
    public Connection getConnection() throws SQLException {
        ProxyFactory connection = new ProxyFactory(Connection.class, (MethodInterceptor) call -> {
            Object result = call.proceed();
            if (commitsTimeOut && call.getMethod().getName().equals("commit")) {
                throw new SQLTimeoutException("the commit was not answered");
            }
            return result;
        });
        connection.setTarget(super.getConnection());
        return (Connection) connection.getProxy();
    }
}
